# /// script
# dependencies = ["numpy==2.6.0", "pandas==3.1.2", "scikit-learn==1.9.1"]
# ///
"""Fits a line through a few points. Nearly all its time goes into its imports."""

import pandas
from sklearn.linear_model import LinearRegression

slope = int(input())
points = pandas.DataFrame({"x": range(10), "y": [slope * x for x in range(10)]})
print(round(LinearRegression().fit(points[["x"]], points["y"]).coef_[0]))
